/**
 * The frame in which the readers of a website are naras (docs/explanation/embedding.md). Its address is
 * `/village/VILLAGE`, or `/village/VILLAGE?count` to show only how many they are.
 */
import { render } from "solid-js/web";
import { decodeSubject } from "../../../shared/addresses.ts";
import { guestWorker } from "../../../worker/base/worker-names.ts";
import { connectToHost } from "../../../worker/page/connect.ts";
import {
  createPageContext,
  PageContextProvider,
  translateDocument,
} from "../../base/page-context.ts";
import { Part } from "../../components/part.tsx";
import { languageOfFrame } from "../host-page.ts";
import { Village } from "./village.tsx";

const village = decodeSubject(location.pathname.split("/").at(-1) ?? "");
void translateDocument(window, languageOfFrame(window)).then((catalogue) => {
  const host = connectToHost(guestWorker(village), false, catalogue.language);
  document.title = catalogue.embed.villageTitle;
  render(
    () => (
      <PageContextProvider.Provider value={createPageContext(host, catalogue)}>
        <Part>
          <Village name={village} isCount={new URLSearchParams(location.search).has("count")} />
        </Part>
      </PageContextProvider.Provider>
    ),
    document.body,
  );
});
