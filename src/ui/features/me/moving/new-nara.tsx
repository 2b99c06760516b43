/** Lets a person who has no nara on this device begin with a new one. */
import type { JSX } from "solid-js";
import { type PageContext, usePage } from "../../../app/page-context.ts";
import { Answer, type CommandAnswer, createAnswer } from "../../../components/answer.tsx";

export async function startAnew(
  { client, flags }: PageContext,
  answer: CommandAnswer,
): Promise<void> {
  // The home page shows its birth.
  flags.set("birth-shown", false);
  flags.set("soul-reminder-closed", false);
  await answer.waitFor(client.ask("start-anew", {}));
}

export const NewNara = (props: { readonly children: JSX.Element }) => {
  const page = usePage();
  const answer = createAnswer();
  return (
    <>
      <p class="buttons">
        <button
          type="button"
          class="quiet"
          disabled={answer.busy()}
          onClick={() => void startAnew(page, answer)}
        >
          {props.children}
        </button>
      </p>
      <Answer answer={answer} />
    </>
  );
};
