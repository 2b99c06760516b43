import { broken as en } from "../../locales/en/startup.ts";
import { broken as es } from "../../locales/es/startup.ts";
import { firstLanguageIn } from "../../locales/language-tags.ts";

const textsIn = { en, es };

/** Returns the page that stands in for the lab, which is not precached, until the server is back. */
export function offlineLabPage({ searchParams }: URL): Response {
  const tags = [searchParams.get("lang") ?? "", ...navigator.languages];
  const language = firstLanguageIn(textsIn, tags);
  const html = `<!doctype html><html lang="${language}"><title>nara</title>
<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<p style="margin: 30vh 2em; font: 1.2em system-ui; text-align: center">${textsIn[language].notLoaded}</p>
<script>setTimeout(() => location.reload(), 5000)</script></html>`;
  const headers = { "content-type": "text/html; charset=utf-8" };
  return new Response(html, { status: 503, headers });
}
