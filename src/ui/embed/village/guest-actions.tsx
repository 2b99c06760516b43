/** The buttons with which the user's nara acts on another nara of a website village. */

import type { NameResolver } from "../../../shared/display-name.ts";
import { handIcons, hands } from "../../../worker/protocol.ts";
import { gameResult, teaseResult } from "../../activity/action-results.ts";
import type { CommandFeedback } from "../../components/feedback.tsx";
import type { ScenePage } from "../../features/scene/scene-player.ts";

export const Action = (props: {
  readonly text: string;
  readonly label?: string | undefined;
  readonly isBusy?: boolean;
  onClick(): unknown;
}) => (
  <button
    type="button"
    aria-label={props.label}
    title={props.label}
    aria-disabled={props.isBusy}
    onClick={() => props.onClick()}
  >
    {props.text}
  </button>
);

export const GuestActions = (props: {
  readonly page: ScenePage;
  readonly feedback: CommandFeedback;
  readonly name: string;
  readonly shownName: NameResolver;
}) => {
  const { feedback, shownName } = props;
  const { client, catalogue } = props.page;
  const { village: texts, scene, interactionResults, jokes, games } = catalogue;
  // All naras of a village share one plaza, so a wave is always delivered immediately.
  const wave = (name: string) =>
    feedback.sendCommand("wave", [name], () => scene.sentences.wave(null, shownName(name)));
  const tease = (name: string) =>
    feedback.sendCommand("tease", [name], (sent) =>
      teaseResult(interactionResults, jokes, sent, name, shownName),
    );
  const play = (name: string, hand: (typeof hands)[number]) =>
    feedback.sendCommand("play", [name, hand], (result) => gameResult(games, result, shownName));
  const canPlay = (): boolean =>
    client.view.neighbours.some(
      ({ name, supports }) => name === props.name && supports.games !== "unsupported",
    );
  return (
    <>
      <Action text={texts.wave} isBusy={feedback.busy()} onClick={() => wave(props.name)} />
      <Action text={texts.tease} isBusy={feedback.busy()} onClick={() => tease(props.name)} />
      {canPlay() &&
        hands.map((hand) => (
          <Action
            text={handIcons[hand]}
            label={texts.play[hand]}
            isBusy={feedback.busy()}
            onClick={() => play(props.name, hand)}
          />
        ))}
    </>
  );
};
