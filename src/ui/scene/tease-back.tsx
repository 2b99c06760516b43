/** Answers a tease of my nara. The next scene shows the result, so only a refusal is written here. */
import { Answer, createAnswer } from "../answer.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { sceneTexts } from "../texts/en/scene.ts";

export const TeaseBack = (props: { readonly name: string }) => {
  const { client } = usePage();
  const texts = useTexts(sceneTexts);
  const answer = createAnswer();
  const tease = (): void =>
    void answer.send(
      () => client.ask("tease", { name: props.name }),
      () => "",
    );
  return (
    <>
      <button type="button" class="tease-back" aria-disabled={answer.busy()} onClick={tease}>
        {texts.teaseBack}
      </button>
      <Answer answer={answer} />
    </>
  );
};
