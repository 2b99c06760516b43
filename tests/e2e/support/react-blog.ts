/** A React page with both kinds of embed. The test renders it, and the browser hydrates it. */
import { createElement as h, StrictMode, useEffect, useState } from "react";
import { hydrateRoot } from "react-dom/client";

interface BlogProps {
  readonly serverUrl: string;
  readonly nara: string;
}

export function Blog({ serverUrl, nara }: BlogProps) {
  const [isHydrated, setHydrated] = useState(false);
  const [post, setPost] = useState(1);
  useEffect(() => setHydrated(true), []);
  const style = { display: "grid", minHeight: 240 };
  const fallback = h("a", { href: serverUrl }, "Meet the naras");
  const onClick = () => setPost(post + 1);
  return h(
    "main",
    null,
    h("button", { type: "button", disabled: !isHydrated, onClick }, "Next post"),
    h(
      "article",
      { key: post },
      h("h1", null, `Post ${post}`),
      h("nara-embed", { style }, fallback),
      h("nara-embed", { style, nara }, fallback),
      h("script", { src: `${serverUrl}/embed.js`, async: true }),
    ),
  );
}

export function hydrate(container: Element, props: BlogProps): void {
  hydrateRoot(container, h(StrictMode, null, h(Blog, props)));
}
