/** Shown while another tab or worker in this browser runs the nara. */

import { useTexts } from "../../app/page-context.ts";

export const Elsewhere = (props: { readonly name: string }) => {
  const texts = useTexts("moving");
  return (
    <main class="waking">
      <h1>{texts.otherTab.title(<bdi>{props.name}</bdi>)}</h1>
      <p>{texts.otherTab.explanation}</p>
    </main>
  );
};
