/** Without a connection: what the nara knew at the end of the last visit, and how long ago that was. */
import { createResource, For, Show } from "solid-js";
import { Link } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Creature } from "../../../components/creature/creature.tsx";
import "./last-visit.css";

export const LastVisit = () => {
  const { client, now } = usePage();
  const texts = useTexts("notices");
  const common = useTexts("common");
  const isAlone = (): boolean =>
    client.view.plaza.state !== "open" && client.view.neighbours.length === 0;
  const [visit] = createResource(isAlone, async () => {
    const answer = await client.ask("last-visit", {});
    return answer.ok ? answer.value : null;
  });
  return (
    <Show when={isAlone() && visit()}>
      {(last) => (
        <section class="note last-visit" aria-labelledby="last-visit-title">
          <h2 id="last-visit-title">{texts.lastVisit(common.timeAgo(now(), last().endedAtMs))}</h2>
          <p>{texts.onlineAtLastVisit}</p>
          <ul class="last-neighbours">
            <For each={last().neighbours.filter(({ isOnline }) => isOnline)}>
              {(neighbour) => (
                <li>
                  <Creature looks={neighbour} asleep />
                  <Link view="nara" subject={neighbour.name}>
                    <bdi>{neighbour.name}</bdi>
                  </Link>
                </li>
              )}
            </For>
          </ul>
          <Show when={last().news.length > 0}>
            <p>{texts.newsOfLastVisit}</p>
            <ul>
              <For each={last().news.slice(0, 3)}>
                {({ icon, text, atMs }) => (
                  <li>
                    <span aria-hidden="true">{icon}</span> <bdi>{text}</bdi>{" "}
                    <span class="soft">{common.timeAgo(now(), atMs)}</span>
                  </li>
                )}
              </For>
            </ul>
          </Show>
        </section>
      )}
    </Show>
  );
};
