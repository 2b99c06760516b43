/** On the Home of a kept nara: the link back to its website, and the offer to befriend the host. */

import { createSignal, onCleanup, Show } from "solid-js";
import type { EmbeddedNara } from "../../../app/view/view.ts";
import { kindByFlair } from "../../../nara/identity/nara-kind.ts";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { lookUpNara } from "../../navigation/embedding.ts";
import { websiteIn } from "../../navigation/keep-link.ts";
import { LinkButton } from "../../navigation/navigation.tsx";

/** @param props.query that of the link with which the nara was kept */
export const WayBack = (props: { readonly query: string }) => {
  const { client, names } = usePage();
  const texts = useTexts("adoption");
  const friendship = useTexts("friendship");
  const feedback = createFeedback();
  const { origin, host: name, key } = websiteIn(props.query);
  if (origin === undefined) return undefined;
  const site = new URL(origin);

  // A website can name any host. The server gives only one whose owner has listed the website.
  const [host, setHost] = createSignal<EmbeddedNara | null>(null);
  if (name !== undefined) onCleanup(lookUpNara({ name, key, site: site.hostname }, setHost));
  const mayAsk = ({ publicKey, ...nara }: EmbeddedNara): boolean => {
    const { me, friends } = client.view;
    return (
      kindByFlair(nara) === "person" &&
      publicKey !== me.publicKey &&
      !friends.hidesStrangers &&
      !friends.all.some(({ key }) => key === publicKey) &&
      !friends.invitations.some(({ askedKey }) => askedKey === publicKey)
    );
  };
  const ask = ({ name }: EmbeddedNara) =>
    feedback.sendCommand("sendFriendRequest", [name], () => friendship.requestSent);

  return (
    <>
      <a class="link" href={origin} target="_blank" rel="noopener noreferrer">
        {texts.backTo(<bdi translate="no">{site.host}</bdi>)}
      </a>{" "}
      <Show when={host()}>
        {(nara) => (
          <Show when={mayAsk(nara())}>
            <LinkButton onClick={() => void ask(nara())}>
              {texts.befriendHost(<bdi translate="no">{names.shownName(nara().name)}</bdi>)}
            </LinkButton>{" "}
          </Show>
        )}
      </Show>
      <Show when={feedback.text()}>
        <Feedback feedback={feedback} />
      </Show>
    </>
  );
};
