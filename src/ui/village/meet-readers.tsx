/**
 * Asks the person whether the nara of this browser shall meet the readers of a website. Its soul stays here
 * (docs/explanation/embedding.md).
 */
import { Answer, createAnswer } from "../answer.tsx";
import { Avatar } from "../avatar/Avatar.tsx";
import { Dialog } from "../dialog.tsx";
import { GuardedButton } from "../moving/guarded-button.tsx";
import { NoteLossWarning } from "../notebook/note-loss-warning.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { firstScreenTexts } from "../texts/en/first-screen.ts";
import { villageTexts } from "../texts/en/village.ts";

/** @param props.website any text, because it comes from the address. */
export const MeetReaders = (props: { readonly website: string }) => {
  const { client } = usePage();
  const texts = useTexts(villageTexts);
  const firstScreen = useTexts(firstScreenTexts);
  const { me } = client.view;
  const answer = createAnswer();
  const go = () => answer.waitFor(client.ask("go-to-village", { village: props.website }));
  return (
    <Dialog id="readers" title={texts.meetReaders(<bdi>{props.website}</bdi>)}>
      <section class="found" aria-label={firstScreen.yourNara}>
        <Avatar looks={me} size={112} />
        <p>
          {texts.meetExplanation(
            <strong>
              <bdi>{me.name}</bdi>
            </strong>,
          )}
        </p>
        <p>{texts.meetWarning}</p>
        <NoteLossWarning />
        <p class="buttons">
          <GuardedButton isBusy={answer.busy()} onClick={() => void go()}>
            {texts.goThere}
          </GuardedButton>
        </p>
        <Answer answer={answer} />
      </section>
    </Dialog>
  );
};
