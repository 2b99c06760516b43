/**
 * The embed dialog: choose a nara or a village of readers, see the result, and copy its snippet
 * (docs/how-to/embedding.md).
 */

import { createSignal, Show } from "solid-js";
import { isValidPeerName } from "../../../nara/identity/names.ts";
import { embedPathOf, shortKeyOf } from "../../../shared/embed-paths.ts";
import { previewVillage } from "../../../shared/server-contract.ts";
import { Segments } from "../../components/controls.tsx";
import { Dialog } from "../../components/layout.tsx";
import { CopyButton } from "../../components/share.tsx";
import { isCutOff } from "../../connection/connection-status.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { naraSnippet, villageSnippet, withLanguage } from "../../navigation/embedding.ts";
import { Sites } from "./sites.tsx";
import "./embed-sheet.css";

type EmbedKind = "nara" | "village";

/** @param props.subject a nara's name. It comes from the URL, so it can be any text. */
export const EmbedSheet = (props: { readonly subject: string }) => {
  const { client } = usePage();
  const texts = useTexts("embedding");
  return (
    <Dialog id="embed" class="embed-sheet" title={useTexts("titles").views.embed()}>
      <Show when={!client.lacks("embeds")} fallback={<p>{texts.notOffered}</p>}>
        <Show when={isValidPeerName(props.subject)} fallback={<p>{texts.notAName}</p>}>
          <Choice name={props.subject} />
        </Show>
      </Show>
    </Dialog>
  );
};

const Choice = (props: { readonly name: string }) => {
  const { client, catalogue, names } = usePage();
  const texts = useTexts("embedding");
  const [kind, setKind] = createSignal<EmbedKind>("nara");
  const isMine = (): boolean => props.name === client.view.me.name;
  const subject = () => {
    const nara = [client.view.me, ...client.view.neighbours].find(
      ({ name }) => name === props.name,
    );
    return { name: props.name, key: nara && shortKeyOf(nara.publicKey) };
  };
  const publicName = (): string => names.withoutNicknames().shownName(props.name);
  const snippet = (): string =>
    kind() === "nara"
      ? naraSnippet(subject(), location.origin, publicName())
      : villageSnippet(location.origin, texts.villageLink);
  const previewPath = (): string =>
    kind() === "nara" ? embedPathOf("frame", subject()) : `/village/${previewVillage}`;
  const notes = (): readonly string[] => {
    if (kind() === "village") return [texts.aboutVillage];
    if (isMine()) return [texts.noNicknames, texts.sleepsWhileClosed, pats()];
    return names.isPerson(props.name) ? [texts.noNicknames, texts.sleepsWhileClosed] : [];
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
          { value: "nara", label: isMine() ? texts.myNara : texts.thisNara },
          { value: "village", label: texts.village },
        ]}
        chosen={kind()}
        onChoose={setKind}
      />
      {/* Each preview gets a new iframe, because changing `src` would add a history entry. */}
      <Show
        when={!isCutOff(client.view) && previewPath()}
        keyed
        fallback={<p class="empty">{texts.offline}</p>}
      >
        {(path) => <iframe src={withLanguage(path, catalogue.language)} title={texts.preview} />}
      </Show>
      <div class="field">
        <label for="embed-snippet">{texts.paste}</label>
        <div class="field-row">
          <input
            id="embed-snippet"
            translate="no"
            dir="ltr"
            readOnly
            value={snippet()}
            onFocus={(event) => event.currentTarget.select()}
          />
          <CopyButton text={snippet()} class="primary" />
        </div>
        <p class="help">{notes().join(" ")}</p>
      </div>
      {isMine() && <Sites />}
    </>
  );
};
