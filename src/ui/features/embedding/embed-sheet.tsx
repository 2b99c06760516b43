/**
 * The embed dialog: choose a nara, a village of readers or a badge, see the result, and copy its snippet
 * (docs/how-to/embedding.md).
 */

import { createMemo, createSignal, createUniqueId, For, Show } from "solid-js";
import { isValidPeerName } from "../../../nara/identity/names.ts";
import { type EmbedSubject, shortKeyOf } from "../../../shared/embed-paths.ts";
import { previewVillage } from "../../../shared/server-contract.ts";
import { Segments } from "../../components/controls.tsx";
import { Dialog } from "../../components/layout.tsx";
import { CopyButton } from "../../components/share.tsx";
import { isCutOff } from "../../connection/connection-status.ts";
import { createProfileSubject } from "../../contacts/profile-subject.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import {
  badgeSnippets,
  type EmbedLook,
  naraSnippet,
  villageSnippet,
} from "../../navigation/embedding.ts";
import { Sites } from "./sites.tsx";
import "./embed-sheet.css";

type EmbedKind = "nara" | "village" | "badge";

const looksOf: Readonly<Record<EmbedKind, readonly EmbedLook[]>> = {
  nara: ["landscape", "bare", "corner"],
  village: ["landscape", "bare"],
  badge: ["bare"],
};

/** @param props.subject a nara's name. It comes from the URL, so it can be any text. */
export const EmbedSheet = (props: { readonly subject: string }) => {
  const { client } = usePage();
  const texts = useViewTexts("embedding");
  return (
    <Dialog id="embed" class="embed-sheet" title={useTexts("titles").views.embed()}>
      <Show when={!client.lacks("embeds")} fallback={<p>{texts.notOffered}</p>}>
        <Subject subject={props.subject} />
      </Show>
    </Dialog>
  );
};

/** A snippet must name the key, which only the server may know. */
const Subject = (props: { readonly subject: string }) => {
  const texts = useViewTexts("embedding");
  const nara = createProfileSubject(() => props.subject);
  const missing = (): string => {
    if (!isValidPeerName(nara.name())) return texts.notAName;
    return nara.lookup() === "searching" ? texts.searching : texts.unknown;
  };
  return (
    <Show when={nara.publicKey()} fallback={<p role="status">{missing()}</p>}>
      {(publicKey) => (
        <Choice
          nara={{ name: nara.name(), key: shortKeyOf(publicKey()) }}
          isMine={nara.isMe()}
          isPerson={nara.isPerson()}
        />
      )}
    </Show>
  );
};

const Choice = (props: {
  readonly nara: EmbedSubject;
  readonly isMine: boolean;
  readonly isPerson: boolean;
}) => {
  const { client, names } = usePage();
  const texts = useViewTexts("embedding");
  const [kind, setKind] = createSignal<EmbedKind>("nara");
  const [chosenLook, setLook] = createSignal<EmbedLook>("landscape");
  const look = (): EmbedLook => (looksOf[kind()].includes(chosenLook()) ? chosenLook() : "bare");
  const label = (): string => names.withoutNicknames().shownName(props.nara.name);
  const badge = () => badgeSnippets(props.nara, location.origin, label());
  const snippet = createMemo((): string => {
    if (kind() === "badge") return badge().html;
    return kind() === "nara"
      ? naraSnippet(props.nara, location.origin, label(), look())
      : villageSnippet(location.origin, texts.villageLink, props.nara, look());
  });
  const notes = (): readonly string[] => {
    if (kind() === "village")
      return props.isMine ? [texts.aboutVillage] : [texts.aboutVillage, texts.aboutHost];
    if (kind() === "badge") return [texts.aboutBadge];
    if (props.isMine) return [texts.noNicknames, texts.sleepsWhileClosed, pats()];
    return props.isPerson ? [texts.noNicknames, texts.sleepsWhileClosed] : [];
  };
  const pats = (): string => {
    const { patCount } = client.view.friends;
    return patCount === 0 ? texts.noPats : texts.pats(patCount);
  };
  return (
    <>
      <Segments<EmbedKind>
        label={texts.choice}
        options={[
          { value: "nara", label: props.isMine ? texts.myNara : texts.thisNara },
          { value: "village", label: texts.village },
          { value: "badge", label: texts.badge },
        ]}
        chosen={kind()}
        onChoose={setKind}
      />
      <Show when={kind() !== "badge"}>
        <Segments<EmbedLook>
          label={texts.look}
          options={looksOf[kind()].map((value) => ({ value, label: texts.looks[value] }))}
          chosen={look()}
          onChoose={setLook}
        />
      </Show>
      <Show when={!isCutOff(client.view)} fallback={<p class="empty">{texts.offline}</p>}>
        <Preview snippet={snippet()} kind={kind()} isTransparent={look() !== "landscape"} />
      </Show>
      <SnippetField label={texts.paste} text={snippet()} />
      <Show when={kind() === "badge"}>
        <SnippetField label={texts.pasteMarkdown} text={badge().markdown} />
      </Show>
      <Show when={kind() === "village" && props.isMine && client.view.sites.all.length === 0}>
        <p class="notice">{texts.aboutOwnHost}</p>
      </Show>
      <p class="help">{notes().join(" ")}</p>
      {props.isMine && <Sites />}
    </>
  );
};

/** Renders the snippet itself, as a website would. */
const Preview = (props: {
  readonly snippet: string;
  readonly kind: EmbedKind;
  readonly isTransparent: boolean;
}) => {
  const texts = useViewTexts("embedding");
  // `innerHTML` runs no script. In the head, the script adds no village of its own.
  if (customElements.get("nara-embed") === undefined)
    document.head.append(Object.assign(document.createElement("script"), { src: "/embed.js" }));
  const html = (): string =>
    props.snippet.replace("<nara-embed", `<nara-embed village="${previewVillage}"`);
  return (
    <div class="previews" data-kind={props.kind}>
      <Show
        when={props.isTransparent}
        fallback={<section aria-label={texts.preview} innerHTML={html()} />}
      >
        <For each={["light", "dark"] as const}>
          {(ground) => (
            <section data-ground={ground} aria-label={texts.grounds[ground]} innerHTML={html()} />
          )}
        </For>
      </Show>
    </div>
  );
};

const SnippetField = (props: { readonly label: string; readonly text: string }) => {
  const id = createUniqueId();
  return (
    <div class="field">
      <label for={id}>{props.label}</label>
      <div class="field-row">
        <input
          id={id}
          translate="no"
          dir="ltr"
          readOnly
          value={props.text}
          onFocus={(event) => event.currentTarget.select()}
        />
        <CopyButton text={props.text} class="primary" />
      </div>
    </div>
  );
};
