/**
 * Asks the person whether the nara of this browser shall meet the readers of a website. Its soul stays here
 * (docs/explanation/embedding.md).
 */

import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Creature } from "../../components/creature/creature.tsx";
import { Dialog } from "../../components/dialog.tsx";
import { GuardedButton } from "../../components/guarded-button.tsx";
import { NaraName } from "../../components/nara-name.tsx";

/** @param props.website any text, because it comes from the address. */
export const MeetReaders = (props: { readonly website: string }) => {
  const { client } = usePage();
  const texts = useTexts("village");
  const firstScreen = useTexts("firstScreen");
  const { me } = client.view;
  const answer = createAnswer();
  const go = () => answer.waitFor(client.ask("go-to-village", { village: props.website }));
  return (
    <Dialog id="readers" title={texts.meetReaders(<bdi translate="no">{props.website}</bdi>)}>
      <section class="found" aria-label={firstScreen.yourNara}>
        <Creature looks={me} />
        <p>{texts.meetExplanation(<NaraName name={me.name} withRealName />)}</p>
        <p>{texts.meetWarning}</p>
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
