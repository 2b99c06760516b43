/** The naras that signed a checkpoint. Only checkpoints with valid signatures are remembered. */

import { For, Show } from "solid-js";
import type { VoterView } from "../../../../nara/view/view.ts";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { shortened } from "../../../components/shortened.ts";

export const Signers = (props: { readonly voters: readonly VoterView[] }) => {
  const { client } = usePage();
  const texts = useTexts("checkpoints");
  return (
    <ul class="voters" aria-label={texts.signerList}>
      <For each={props.voters}>
        {(voter) => (
          <li data-verdict="same" data-voter={voter.id}>
            <span class="mark" aria-hidden="true">
              ✓
            </span>
            <Show when={voter.name !== ""} fallback={<span>{texts.unknownSigner}</span>}>
              <bdi>{voter.name}</bdi>
            </Show>
            <span class="soft">
              {voter.isSubject ? texts.signerIsSubject : texts.signerVerified}
              <Show when={voter.name === client.view.me.name}> {texts.you}</Show>
            </span>
            <code>{shortened(voter.id)}</code>
          </li>
        )}
      </For>
    </ul>
  );
};
