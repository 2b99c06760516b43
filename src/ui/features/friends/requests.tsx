/** Naras that have asked to be friends, each with Accept and Decline. */
import { For, Show } from "solid-js";
import type { InvitationView } from "../../../nara/view/view.ts";
import { subjectOf } from "../../base/friend-names.ts";
import { Link, useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Creature } from "../../components/creature/creature.tsx";
import { CardName } from "./card-name.tsx";

export const Requests = (props: { readonly requests: readonly InvitationView[] }) => {
  const { client } = usePage();
  const texts = useTexts("inviting");
  const { open } = useViews();
  const answer = createAnswer();
  const accept = async ({ code }: InvitationView): Promise<void> => {
    const friend = await answer.waitFor(client.ask("acceptInvitation", [code]));
    if (friend.ok) open("letters", subjectOf(friend.value));
  };
  const decline = ({ code }: InvitationView) =>
    answer.waitFor(client.ask("dismissInvitation", [code]));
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
      <Show when={answer.refused()}>
        <Answer answer={answer} />
      </Show>
    </>
  );
};
