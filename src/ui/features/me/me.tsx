/** The page about my nara: what it is like, what it keeps, and its settings. */
import { For, Show } from "solid-js";
import type { ViewName } from "../../../shared/addresses.ts";
import { Link } from "../../app/navigation.tsx";
import { Page } from "../../app/page.tsx";
import { usePage, useTexts } from "../../app/page-context.ts";

import { Creature } from "../../components/creature/creature.tsx";
import { NaraName } from "../../components/nara-name.tsx";

import { Notice } from "../../components/notice.tsx";
import { ShareNara } from "../../components/share-nara.tsx";
import { EmbedOffer } from "../../embed/embed-offer.tsx";
import { HowToInstall } from "../home/install/how-to-install.tsx";
import { ItsLife } from "../neighbours/profile/its-life.tsx";
import "./me.css";
import { buzzLevel } from "../../../locales/formats.ts";
import { LanguageChoice } from "./language-choice.tsx";
import { isNoteInDanger } from "./notebook/guard-note.ts";
import { noteStatus, plazaStatus } from "./statuses.ts";
import { Traits } from "./traits.tsx";

interface Place {
  readonly view: ViewName;
  readonly subject?: string;
  readonly label: string;
  readonly status?: () => string;
}

export const Me = () => {
  const { client, installer, now } = usePage();
  const texts = useTexts("me");
  const common = useTexts("common");
  const { me, stash } = client.view;
  const belongings: readonly Place[] = [
    { view: "album", label: texts.album, status: () => texts.albumContents },
    { view: "clout", label: texts.clout },
    {
      view: "checkpoints",
      subject: me.name,
      label: texts.checkpoints,
      status: () => (client.view.checkpoints.ballot?.outcome === null ? texts.voting : ""),
    },
    {
      view: "notebook",
      label: texts.notebook,
      status: () => (stash.savedAtMs > 0 ? noteStatus(texts, stash, isNoteInDanger(stash)) : ""),
    },
    {
      view: "memories",
      label: texts.memories,
      status: () => common.count(client.view.memory.held),
    },
  ];
  const settings: readonly Place[] = [
    { view: "settings", subject: "soul", label: texts.backup, status: () => texts.backupContents },
    { view: "settings", subject: "name", label: texts.name },
    { view: "settings", subject: "devices", label: texts.devices },
    { view: "settings", subject: "manners", label: texts.manners },
    {
      view: "settings",
      subject: "connection",
      label: texts.connection,
      status: () => plazaStatus(common, client.view.plaza),
    },
    { view: "settings", subject: "memory", label: texts.memory },
  ];
  return (
    <Page class="me" title={<NaraName name={me.name} withRealName />}>
      <div class="profile-top">
        <div class="pane" data-online="ONLINE">
          <Creature looks={me} />
        </div>
        <div>
          <p class="character">{common.character(me.personality).join(", ")}</p>
          <p>
            {texts.moodAndUptime(
              common.buzz[buzzLevel(me.buzz)],
              common.duration(now() - me.lastStartAtMs),
            )}
          </p>
          <Traits />
          <Show when={me.barrio.name !== "" && !me.booting}>
            <p class="soft">{texts.aboutBarrio}</p>
          </Show>
          <div class="buttons">
            {/* The first one, because it stays in its place when it opens. */}
            <EmbedOffer name={me.name} />
            <ShareNara name={me.name} />
          </div>
        </div>
      </div>
      <ItsLife name={me.name} heading={<h2>{texts.itsLife}</h2>} />
      <Places title={texts.belongings} places={belongings} />
      <Places title={texts.settings} places={settings} />
      <LanguageChoice />
      <Show when={installer.way() !== "no"}>
        <Notice icon="📲">
          <HowToInstall />
        </Notice>
      </Show>
    </Page>
  );
};

const Places = (props: { readonly title: string; readonly places: readonly Place[] }) => (
  <section aria-label={props.title}>
    <h2>{props.title}</h2>
    <ul class="places">
      <For each={props.places}>
        {({ view, subject, label, status }) => (
          <li>
            <Link view={view} subject={subject}>
              <span>{label}</span>
              <Show when={status?.()}>{(text) => <span class="soft">{text()}</span>}</Show>
            </Link>
          </li>
        )}
      </For>
    </ul>
  </section>
);
