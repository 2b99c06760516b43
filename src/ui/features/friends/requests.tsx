/** Naras that have asked to be friends, each with Accept and Decline. */
import { For, Show } from "solid-js";
import type { InvitationView, NaraCard } from "../../../nara/view/view.ts";
import { shortName } from "../../../shared/short-name.ts";
import { subjectOf } from "../../base/friend-names.ts";
import { Link, useViews } from "../../base/navigation.tsx";
import { useTexts } from "../../base/page-context.ts";
import { createAnswer, Refusal } from "../../components/answer.tsx";
import { Creature } from "../../components/creature.tsx";

export const Requests = (props: { readonly requests: readonly InvitationView[] }) => {
  const texts = useTexts("inviting");
  const { open } = useViews();
  const answer = createAnswer();
  const accept = async ({ code }: InvitationView): Promise<void> => {
    const friend = await answer.ask("acceptInvitation", [code]);
    if (friend.ok) open("letters", subjectOf(friend.value));
  };
  const decline = ({ code }: InvitationView) => answer.ask("dismissInvitation", [code]);
  return (
    <>
      <For each={props.requests}>
        {(request) => (
          <div class="notice friend-request">
            <Creature looks={request.from} />
            <p>
              {texts.wantsToBeFriends(
                <Link view="nara" subject={request.from.name}>
                  <CardName card={request.from} />
                </Link>,
              )}
            </p>
            <div class="buttons">
              <button type="button" class="primary" onClick={() => void accept(request)}>
                {texts.accept}
              </button>
              <button type="button" onClick={() => void decline(request)}>
                {texts.decline}
              </button>
            </div>
          </div>
        )}
      </For>
      <Refusal answer={answer} />
    </>
  );
};

/** The name of a nara that mine may not have met. Nicknames and short names are not unique, so the full name follows. */
export const CardName = (props: { readonly card: NaraCard }) => {
  const label = (): string => props.card.nickname || shortName(props.card.name);
  return (
    <span class="card-name">
      <bdi translate="no" class="nara-name person">
        {label()}
      </bdi>
      <Show when={label() !== props.card.name}>
        {" "}
        <bdi translate="no" class="real-name">
          {props.card.name}
        </bdi>
      </Show>
    </span>
  );
};
