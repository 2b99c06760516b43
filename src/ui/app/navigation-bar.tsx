/** Links to the four pages: at the bottom of a phone, at the top of a wide screen. */
import { For, Show } from "solid-js";
import type { PageName } from "../../shared/addresses.ts";
import { Link } from "../base/navigation.tsx";
import { usePage, useTexts } from "../base/page-context.ts";
import { showOnAppIcon, UnreadCount } from "../features/post/letters/unread-letters.tsx";

const destinations: readonly {
  readonly page: PageName;
  /** The path of its picture, 24 units wide and high. */
  readonly picture: string;
}[] = [
  {
    page: "home",
    picture: "M3 12.5C5 8 8 4 12 4s7 4 9 8.5q-9-2-18 0zM5.5 12v8h13v-8M10 20v-3a2 2 0 0 1 4 0v3",
  },
  {
    page: "neighbours",
    picture:
      "M8.5 8c5 0 6.5 4 6.5 7s-2.5 5-6.5 5S2 18 2 15s1.5-7 6.5-7zM12.5 6c2-3 9.5-3 9.5 5 0 3-1.5 4.5-4 5M6.5 13.5v1M10.5 13.5v1M18 8.5v1",
  },
  {
    page: "post",
    picture: "M3 6h18v12H3zM15.5 9h2.5v3h-2.5zM6 10h5M6 13.5h5",
  },
  {
    page: "me",
    picture: "M12 4c6 0 8 4.5 7.5 8.5S17 20 12 20s-8-3.5-7.5-8S7 4 12 4ZM9.5 10v1.5M14.5 10v1.5",
  },
];

export const NavigationBar = (props: { readonly page: PageName }) => {
  const texts = useTexts("firstScreen");
  const { view } = usePage().client;
  showOnAppIcon(() => view.friends.unreadLetters);
  return (
    <nav class="navigation" aria-label={texts.navigation}>
      <For each={destinations}>
        {({ page, picture }) => (
          <Link view={page} isCurrent={props.page === page}>
            <svg viewBox="0 0 24 24" aria-hidden="true">
              <path d={picture} />
            </svg>
            {texts.pages[page]}
            <Show when={page === "post"}>
              <UnreadCount count={view.friends.unreadLetters} />
            </Show>
          </Link>
        )}
      </For>
    </nav>
  );
};
