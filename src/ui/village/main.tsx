/**
 * The frame in which the readers of a website are naras (docs/explanation/embedding.md). Its address is
 * `/village/VILLAGE`, or `/village/VILLAGE?count` to show only how many they are.
 */
import { render } from "solid-js/web";
import { decodeSubject } from "../../addresses.ts";
import { connectToHost } from "../../worker/connect.ts";
import { guestWorker } from "../../worker/worker-names.ts";
import { languageOfFrame } from "../embed/frame-language.ts";
import { createPageContext, PageContextProvider } from "../page-context.ts";
import { embedTexts } from "../texts/en/embed.ts";
import { translateDocument } from "../texts/page-language.ts";
import { Village } from "./village.tsx";

const village = decodeSubject(location.pathname.split("/").at(-1) ?? "");
void translateDocument(window, languageOfFrame(window)).then((translation) => {
  const host = connectToHost(guestWorker(village), false, translation.language);
  document.title = translation.of(embedTexts).villageTitle;
  render(
    () => (
      <PageContextProvider.Provider value={createPageContext(host, translation)}>
        <Village name={village} isCount={location.search === "?count"} />
      </PageContextProvider.Provider>
    ),
    document.body,
  );
});
