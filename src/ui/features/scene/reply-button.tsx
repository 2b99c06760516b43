/** Replies to what a neighbour did. The next scene shows the result. */

import { createSignal, Show } from "solid-js";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { minutesUntil } from "../../components/minutes-until.ts";
import { answerLink } from "../post/answers.ts";
import type { Reply } from "./reply.ts";

interface ReplyButtonProps {
  /** Read once; the caller must render this with `keyed`. */
  readonly reply: Reply;
  readonly onSend: () => void;
}

export const ReplyButton = (props: ReplyButtonProps) => {
  const { client, now } = usePage();
  const { kind, name, friendKey, nextTeaseAtMs = 0 } = props.reply;
  const texts = useTexts("scene");
  const label = texts.replies[kind];
  // The person chooses a hand or a stamp first.
  if (kind === "game" || kind === "post" || kind === "read") {
    const link = kind === "game" ? { view: kind, subject: name } : answerLink(name);
    return (
      <Link {...link} class="button reply">
        {label}
      </Link>
    );
  }
  const answer = createAnswer();
  const [wasClicked, setClicked] = createSignal(false);
  const isSent = (): boolean => wasClicked() && !answer.refused();
  const minutesLeft = (): number => minutesUntil(nextTeaseAtMs, { now, client });
  const send = (): void => {
    if (isSent()) return;
    setClicked(true);
    props.onSend();
    if (friendKey === undefined) void answer.waitFor(client.ask(kind, [name]));
    else void answer.waitFor(client.ask("greetFriend", [friendKey, kind]));
  };
  return (
    <>
      <button type="button" class="reply" aria-disabled={isSent()} onClick={send}>
        {isSent() ? texts.replySent : label}
        <Show when={!isSent() && minutesLeft() > 0}>
          <small>{texts.nextTease(minutesLeft())}</small>
        </Show>
      </button>
      <Answer answer={answer} />
    </>
  );
};
