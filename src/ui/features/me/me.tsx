/**
 * The "Me" page and the help dialog. The page shows the user's nara, and links to its profile,
 * album, settings and other screens.
 */

import { createResource, For, Show } from "solid-js";
import { buzzLevel } from "../../../locales/formats.ts";
import { licenceFile } from "../../../shared/licence-file.ts";
import { privacyFile } from "../../../shared/privacy-file.ts";
import type { OperatorInfo } from "../../../shared/server-contract.ts";
import { Creature } from "../../components/creature.tsx";
import { LabLink } from "../../components/lab-link.tsx";
import { Dialog, Page } from "../../components/layout.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { OwnBlindSpots } from "../../components/own-blind-spots.tsx";
import { Scenery } from "../../components/scenery.tsx";
import { EmbedLink, ShareNara } from "../../components/share.tsx";
import { canSync } from "../../connection/nara-client.ts";
import { fetchOperatorInfo } from "../../connection/operator-info.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { Link, useView } from "../../navigation/navigation.tsx";
import { HowToInstall } from "../home/offers.tsx";
import "./me.css";

/** The screens that the page links to, each with the SVG path data of its icon (24×24 view box). */
const icons = {
  nara: "M12 20C2 13 3 5.500 8 5.500c2 0 3.300 1 4 2.500.7-1.500 2-2.500 4-2.500 5 0 6 7.500-4 14.500Z",
  village: "M2 20h20M4 20v-7l4-4 4 4v7M12 20V9l4.500-5L21 9v11M16.500 20v-4",
  album: "M4 5h16v14H4zM4 16l5-5 4 4 2.500-2.500L20 17M15.500 9h.01",
  notebook: "M6 4h13v16H6zM4 8h4M4 12h4M4 16h4M11 9h5",
  devices: "M3 6h15v3M3 6v10h9M7 19h5M15 12h6v8h-6z",
  settings:
    "M4 8h9M17 8h3M4 16h3M11 16h9M13 8a2 2 0 1 0 4 0 2 2 0 1 0-4 0M7 16a2 2 0 1 0 4 0 2 2 0 1 0-4 0",
};

export const Me = () => {
  const { client, installer } = usePage();
  const texts = useViewTexts("me");
  const common = useTexts("common");
  const { me } = client.view;
  const open = useView();
  const hasVillage = (): boolean =>
    client.offers("founding") || !!client.view.closedVillage.current;
  const places = () =>
    (Object.keys(icons) as (keyof typeof icons)[]).filter(
      (view) => (view !== "devices" || canSync(client)) && (view !== "village" || hasVillage()),
    );
  return (
    <Page class="me">
      <div class="stack">
        <header>
          <h1 id="page-title">
            <NaraName name={me.name} withRealName />
          </h1>
          <p class="story-line">
            {common.character(me.personality).join(", ")}
            <small>{common.mood(common.buzz[buzzLevel(me.buzz)])}</small>
            <small>
              <OwnBlindSpots />
            </small>
          </p>
          <div class="buttons">
            <ShareNara name={me.name} />
            <EmbedLink name={me.name} />
          </div>
        </header>
        <ul class="places">
          <For each={places()}>
            {(view) => (
              <li>
                <Link view={view} subject={me.name} isCurrent={open().name === view}>
                  <svg viewBox="0 0 24 24" aria-hidden="true">
                    <path d={icons[view]} />
                  </svg>
                  <span>
                    {texts.links[view].label} <small>{texts.links[view].meaning}</small>
                  </span>
                </Link>
              </li>
            )}
          </For>
        </ul>
        <Show when={installer.way() !== "no"}>
          <p class="notice">
            <HowToInstall />
          </p>
        </Show>
      </div>
      <Scenery>
        <Creature appearance={me} />
      </Scenery>
    </Page>
  );
};

/** The help dialog, which explains the app to newcomers. */
export const About = () => {
  const { offers, lacks } = usePage().client;
  const texts = useViewTexts("about");
  const { origin, neighbours, privacy, memory } = texts;
  return (
    <Dialog id="about" title={useTexts("titles").views.about()}>
      <p class="story-line">{lacks("mesh") ? texts.whatItIsWithoutMesh : texts.whatItIs}</p>
      <section class="field">
        <h3>{origin.question}</h3>
        <p>{origin.answer}</p>
        <p>
          {origin.credit(
            <a
              href="https://github.com/eljojo/nara"
              target="_blank"
              rel="noopener noreferrer"
              translate="no"
            >
              eljojo/nara
            </a>,
          )}
        </p>
        <LabLink />
      </section>
      <For each={texts.questions}>
        {({ question, answer }) => (
          <section class="field">
            <h3>{question}</h3>
            <p>{answer}</p>
          </section>
        )}
      </For>
      <section class="field">
        <h3>{neighbours.question}</h3>
        <p>
          {neighbours.answer} {offers("residents") && neighbours.residents} {neighbours.programs}
        </p>
      </section>
      <section class="field">
        <h3>{privacy.question}</h3>
        <p>
          {lacks("reports") ? privacy.answer : privacy.answerWithReports}{" "}
          {offers("mailboxes") && privacy.mailboxes} {offers("sync") && privacy.withSync}
          {lacks("sync") && privacy.withoutSync}
        </p>
      </section>
      <section class="field">
        <h3>{memory.question}</h3>
        <p>
          {memory.answer} {offers("residents") && memory.residents}
        </p>
        <p>
          <a href={import.meta.env.BASE_URL + privacyFile} target="_blank" rel="noopener">
            {memory.link}
          </a>
        </p>
      </section>
      <OperatorLinks />
      <p>
        <a href={import.meta.env.BASE_URL + licenceFile} target="_blank" rel="noopener">
          {origin.licences}
        </a>
      </p>
      <Show when={!window.isSecureContext}>
        <p class="help">{texts.cannotInstall}</p>
      </Show>
      <Link view="signIn" class="link">
        {useViewTexts("devices").signIn.title}
      </Link>
    </Dialog>
  );
};

/** Shows the server operator's contact and terms of use, if they are configured. */
const OperatorLinks = () => {
  const texts = useTexts("moderation");
  const [resource] = createResource(fetchOperatorInfo);
  const operator = (): OperatorInfo => resource() ?? {};
  return (
    <Show when={operator().contact ?? operator().termsUrl}>
      <section class="field operator-links">
        <h3>{texts.operator}</h3>
        <Show when={operator().contact}>
          {(contact) => (
            <p>
              {texts.contact}{" "}
              <a href={toHref(contact())} target="_blank" rel="noopener noreferrer" translate="no">
                {contact()}
              </a>
            </p>
          )}
        </Show>
        <Show when={operator().termsUrl}>
          {(url) => (
            <p>
              <a href={url()} target="_blank" rel="noopener noreferrer">
                {texts.terms}
              </a>
            </p>
          )}
        </Show>
      </section>
    </Show>
  );
};

const toHref = (contact: string): string =>
  /^https?:/i.test(contact) ? contact : `mailto:${contact}`;
