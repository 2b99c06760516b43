/** Entry of the page: connects to the host and renders the page. */
import { render } from "solid-js/web";
import { connectToHost } from "../../worker/connect.ts";
import { ownWorker } from "../../worker/worker-names.ts";
import { isIosApp } from "../features/home/install/installer.ts";
import { isBringAddress } from "../features/me/moving/moving-link.ts";
import { App } from "./app.tsx";
import { preferredLanguage, translateDocument } from "./page-language.ts";

void translateDocument(window, preferredLanguage(window)).then((catalogue) => {
  const root = document.getElementById("page");
  if (root === null) return;
  const bringsNara = isBringAddress() || isIosApp(window);
  const host = connectToHost(ownWorker, bringsNara, catalogue.language);
  root.replaceChildren();
  render(() => <App host={host} catalogue={catalogue} />, root);
});
