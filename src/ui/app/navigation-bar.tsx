/** Links to the four pages: at the bottom of a phone, at the top of a wide screen. */
import { For } from "solid-js";
import type { PageName } from "../../shared/addresses.ts";
import { Link } from "./navigation.tsx";
import { useTexts } from "./page-context.ts";

const destinations: readonly {
  readonly page: PageName;
  /** The path of its picture, 24 units wide and high. */
  readonly picture: string;
}[] = [
  {
    page: "home",
    picture: "M4 11.500 12 4l8 7.500M6.500 10v10h11V10M10 20v-5a2 2 0 0 1 4 0v5",
  },
  {
    page: "neighbours",
    picture: "M4 20v-9a4 4 0 0 1 8 0v9zM12 20v-9a4 4 0 0 1 8 0v9zM4 14h16",
  },
  {
    page: "post",
    picture: "M3 6h18v12H3zM15.500 9h2.500v3h-2.500zM6 10h5M6 13.500h5",
  },
  {
    page: "me",
    picture:
      "M12 4c6 0 8 4.500 7.500 8.500S17 20 12 20s-8-3.500-7.500-8S7 4 12 4ZM9.500 10v1.500M14.500 10v1.500",
  },
];

export const NavigationBar = (props: { readonly page: PageName }) => {
  const texts = useTexts("firstScreen");
  return (
    <nav class="navigation" aria-label={texts.navigation}>
      <For each={destinations}>
        {({ page, picture }) => (
          <Link view={page} isCurrent={props.page === page}>
            <svg viewBox="0 0 24 24" aria-hidden="true">
              <path d={picture} />
            </svg>
            {texts.pages[page]}
          </Link>
        )}
      </For>
    </nav>
  );
};
