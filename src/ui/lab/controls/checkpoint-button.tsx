/** Offers a checkpoint if the nara can propose one, and otherwise says when it can. */
import { createResource, Show } from "solid-js";
import * as v from "valibot";
import type { CastName } from "../../../lab/contract/script.ts";
import { useLab } from "../base/lab-context.ts";
import { ActionButton } from "./action-menu.tsx";

const blocked = v.object({ obstacle: v.string() });

export const CheckpointButton = (props: { readonly nara: CastName }) => {
  const { frame, player } = useLab();
  const texts = useLab().texts.page.checkpoint;
  const conditions: Partial<Record<string, string>> = texts.conditions;
  const [condition] = createResource(
    () => `${Math.floor(frame.nowMs / 1000)} ${frame.script.actions.length}`,
    async () => {
      const readiness = await player.query(props.nara, "describeCheckpointReadiness", []);
      if (!readiness.ok) return texts.soon;
      return v.is(blocked, readiness.value) && (conditions[readiness.value.obstacle] ?? texts.soon);
    },
  );
  return (
    <Show
      when={condition.latest}
      fallback={<ActionButton action={{ type: "checkpoint", nara: props.nara }} />}
    >
      {(when) => <p class="soft">{texts.possible(when())}</p>}
    </Show>
  );
};
