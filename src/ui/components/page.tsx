/** A page with a heading, below a strip of the landscape. */
import type { JSX } from "solid-js";

interface PageProps {
  readonly title: JSX.Element;
  readonly class?: string;
  readonly children: JSX.Element;
}

export const Page = (props: PageProps) => (
  <section class={`view ${props.class ?? ""}`} aria-labelledby="page-title">
    <h1 id="page-title">{props.title}</h1>
    {props.children}
  </section>
);
