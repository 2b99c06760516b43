import { offlineLab as en } from "../../locales/en/lab/offline.ts";
import { offlineLab as es } from "../../locales/es/lab/offline.ts";
import { firstLanguageIn } from "../../locales/language-tags.ts";

const textsIn = { en, es };

/** Returns the page that stands in for the lab, which is not precached, until the server is back. */
export function offlineLabPage({ searchParams }: URL): Response {
  const tags = [searchParams.get("lang") ?? "", ...navigator.languages];
  const language = firstLanguageIn(textsIn, tags);
  const { title, explanation } = textsIn[language];
  const html = `<!doctype html><html lang="${language}"><title>${title}</title>
<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<main style="margin: 30vh 2em 0; font: 1.2em system-ui; text-align: center">
<h1 style="font-size: 1.4em">${title}</h1><p>${explanation}</p></main>
<script>setTimeout(() => location.reload(), 5000)</script></html>`;
  const headers = { "content-type": "text/html; charset=utf-8" };
  return new Response(html, { status: 503, headers });
}
