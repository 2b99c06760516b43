/** Replies to what a neighbour did. The next scene shows the result, so only a refusal is written here. */
import { Answer, createAnswer } from "../answer.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { sceneTexts } from "../texts/en/scene.ts";
import { Link } from "../views/navigation.tsx";
import type { Reply } from "./reply.ts";

/** @param props.reply must not change */
export const ReplyButton = (props: { readonly reply: Reply }) => {
  const { client } = usePage();
  const { kind, name } = props.reply;
  const label = useTexts(sceneTexts).replies[kind];
  // The person chooses a hand or a stamp first.
  if (kind === "game" || kind === "post") {
    return (
      <Link view={kind} subject={name} class="button reply">
        {label}
      </Link>
    );
  }
  const answer = createAnswer();
  const send = (): void =>
    void answer.send(
      () => client.ask(kind, { name }),
      () => "",
    );
  return (
    <>
      <button type="button" class="reply" aria-disabled={answer.busy()} onClick={send}>
        {label}
      </button>
      <Answer answer={answer} />
    </>
  );
};
