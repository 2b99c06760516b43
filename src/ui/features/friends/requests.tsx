/** The list of incoming friend requests, each with buttons to accept and decline. */
import { For, Show } from "solid-js";
import type { InvitationView, NaraCard } from "../../../app/view/view.ts";
import { Creature } from "../../components/creature.tsx";
import { createFeedback, ErrorFeedback } from "../../components/feedback.tsx";
import { subjectOf } from "../../contacts/friend-names.ts";
import { useDisplay, useTexts } from "../../context/display-context.ts";
import { Link, useViews } from "../../navigation/navigation.tsx";

export const Requests = (props: { readonly requests: readonly InvitationView[] }) => {
  const texts = useTexts("inviting");
  const { open } = useViews();
  const feedback = createFeedback();
  const accept = async ({ code }: InvitationView): Promise<void> => {
    const friend = await feedback.request("acceptInvitation", [code]);
    if (friend.ok) open("letters", subjectOf(friend.value));
  };
  const decline = ({ code }: InvitationView) => feedback.request("dismissInvitation", [code]);
  return (
    <>
      <For each={props.requests}>
        {(request) => (
          <div class="notice friend-request">
            <Creature appearance={request.from} />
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
      <ErrorFeedback feedback={feedback} />
    </>
  );
};

/**
 * Renders the name from a nara's card. The card is the self-description that comes with an
 * invitation, so it is available even for an unknown nara. The full name is appended, because
 * nicknames and short names are not unique.
 */
export const CardName = (props: { readonly card: NaraCard }) => {
  const { bareName } = useDisplay().names;
  const label = (): string => bareName(props.card);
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
