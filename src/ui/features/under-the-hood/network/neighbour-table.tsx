/** Neighbours as a table, for comparing many of them. */

import { For } from "solid-js";
import { buzzLevel } from "../../../../locales/formats.ts";
import type { NeighbourView } from "../../../../nara/view/view.ts";
import { Link } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Face } from "../../../components/creature/creature.tsx";
import { shownOnline } from "../../../components/shown-online.ts";
import { keepFocus } from "../../neighbours/keep-focus.ts";
import { OnlineStatus } from "../../neighbours/online-status.tsx";

export const NeighbourTable = (props: { readonly neighbours: readonly NeighbourView[] }) => {
  const texts = useTexts("network");
  return (
    <section class="neighbour-table" aria-label={texts.table} tabindex="0">
      <table>
        <thead>
          <tr>
            <th scope="col">{texts.columns.name}</th>
            <th scope="col">{texts.columns.status}</th>
            <th scope="col">{texts.columns.lastSeen}</th>
            <th scope="col">{texts.columns.mood}</th>
            <th scope="col">{useTexts("neighbours").barrio}</th>
            <th scope="col" class="number">
              {texts.columns.age}
            </th>
            <th scope="col" class="number">
              {texts.columns.restarts}
            </th>
          </tr>
        </thead>
        <tbody ref={keepFocus(() => props.neighbours)}>
          <For each={props.neighbours}>{(neighbour) => <Row neighbour={neighbour} />}</For>
        </tbody>
      </table>
    </section>
  );
};

const Row = (props: { readonly neighbour: NeighbourView }) => {
  const { client, now } = usePage();
  const texts = useTexts("network");
  const { buzz, duration, timeAgo } = useTexts("common");
  const since = (atMs: number, tell: (atMs: number) => string): string =>
    atMs > 0 ? tell(atMs) : texts.unknown;
  return (
    <tr>
      <th scope="row">
        <Face name={props.neighbour.name} size={32} />
        <Link view="nara" subject={props.neighbour.name}>
          <bdi>{props.neighbour.name}</bdi>
        </Link>
      </th>
      <td>
        <OnlineStatus online={shownOnline(props.neighbour, client.view)} />
      </td>
      <td>{since(props.neighbour.lastSeenAtMs, (atMs) => timeAgo(now(), atMs))}</td>
      <td>{buzz[buzzLevel(props.neighbour.buzz)]}</td>
      <td>
        {props.neighbour.barrio.emoji} {props.neighbour.barrio.name}
      </td>
      <td class="number">
        {since(props.neighbour.firstSeenAtMs, (atMs) => duration(now() - atMs))}
      </td>
      <td class="number">{props.neighbour.restarts}</td>
    </tr>
  );
};
