/**
 * The frame in which the readers of a website are naras (docs/decisions/embedding.md). Its address is
 * `/village/VILLAGE`, or `/village/VILLAGE?count` to show only how many they are.
 */
import { render } from "solid-js/web";
import { decodeSubject } from "../../addresses.ts";
import { connectToHost } from "../../worker/connect.ts";
import { guestWorker } from "../../worker/worker-names.ts";
import { createPageContext, PageContextProvider } from "../page-context.ts";
import { preferredLanguage, translateDocument } from "../texts/page-language.ts";
import { Village } from "./village.tsx";

const village = decodeSubject(location.pathname.split("/").at(-1) ?? "");
const host = connectToHost(guestWorker(village), false);
void translateDocument(window, preferredLanguage(window)).then((translation) =>
  render(
    () => (
      <PageContextProvider.Provider value={createPageContext(host, translation)}>
        <Village name={village} isCount={location.search === "?count"} />
      </PageContextProvider.Provider>
    ),
    document.body,
  ),
);
