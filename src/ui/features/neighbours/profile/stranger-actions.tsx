/** What a visitor can do with another user's nara that is not a friend yet. It may be asleep or in another village. */
import { Show } from "solid-js";
import type { Outcome } from "../../../../nara/base/outcome.ts";
import type { NeighbourView } from "../../../../nara/view/view.ts";
import { hasServer } from "../../../../worker/base/own-server.ts";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { Answer, createAnswer } from "../../../components/answer.tsx";
import { addressOfFrame } from "../../../components/embed-line.ts";

interface StrangerActionsProps {
  readonly nara: Pick<NeighbourView, "name" | "publicKey">;
  /** It is awake and in this village. Otherwise only the server can reach it. */
  readonly isHere: boolean;
  readonly onPat: () => void;
}

export const StrangerActions = (props: StrangerActionsProps) => {
  const { client } = usePage();
  const { friends } = client.view;
  const texts = useTexts("friendship");
  const { notConnected } = useTexts("refusals");
  const answer = createAnswer();
  const ownRequest = () =>
    friends.invitations.find(({ askedKey }) => askedKey === props.nara.publicKey);
  const canAsk = (): boolean =>
    !friends.hidesStrangers &&
    !friends.requests.some(({ from }) => from.name === props.nara.name) &&
    (props.isHere || friends.postOffice !== "none" || ownRequest() !== undefined);

  // One button does both, so that it keeps the focus.
  const askOrWithdraw = () => {
    const code = ownRequest()?.code;
    if (code !== undefined)
      return answer.send(
        () => client.ask("dismissInvitation", [code]),
        () => "",
      );
    return answer.send(
      () => client.ask("askToBeFriends", [props.nara.name]),
      () => (props.isHere ? texts.asked : texts.askedWhileAway(props.nara.name)),
    );
  };

  /** The same request as in an embed. The server counts one pat for each visitor and day. */
  const sendPat = async (): Promise<Outcome<void>> => {
    const request = fetch(`${addressOfFrame(props.nara.name)}/pat`, { method: "POST" });
    const response = await request.catch(() => undefined);
    return response?.ok ? { ok: true, value: undefined } : { ok: false, refusal: notConnected };
  };
  const pat = () => {
    props.onPat();
    return answer.send(sendPat, () => texts.patted(props.nara.name));
  };

  return (
    <div class="deeds">
      <Show when={!props.isHere && hasServer}>
        <button type="button" class="primary" aria-disabled={answer.busy()} onClick={pat}>
          {texts.pat}
        </button>
      </Show>
      <Show when={canAsk()}>
        <button type="button" aria-disabled={answer.busy()} onClick={askOrWithdraw}>
          {ownRequest() ? texts.withdrawRequest : texts.ask}
        </button>
      </Show>
      <Answer answer={answer} about={props.nara.name} />
    </div>
  );
};
