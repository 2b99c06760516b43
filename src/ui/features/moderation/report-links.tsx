/** The links that open the dialog for reporting and blocking (moderation.tsx). */
import { Show } from "solid-js";
import { usePage } from "../../context/page-context.ts";
import { Link } from "../../navigation/navigation.tsx";
import { type AbuseReportSubject, isReportable } from "./reportable.ts";
import "./moderation.css";

/**
 * A nara's name and public key. Only the key identifies the nara, because another nara can later
 * take the same name.
 */
export interface NamedKey {
  readonly name: string;
  readonly key: string;
}

export function useReportable(): (subject: AbuseReportSubject) => boolean {
  const { client, keys, distantResident } = usePage();
  const blocked = () =>
    client.view.friends.blocked.map((nara) => ({ ...nara, publicKey: nara.key }));
  return (subject) =>
    isReportable(
      subject,
      [keys().named(subject.name).neighbours, distantResident() ?? [], blocked()].flat(),
    );
}

/** A link to the report dialog. Renders nothing for a resident, or if the server takes no reports. */
export const AbuseReportProfileLink = (props: { readonly nara: NamedKey }) => {
  const { client, catalogue } = usePage();
  const canReport = useReportable();
  return (
    <Show when={!client.lacks("reports") && canReport(props.nara)}>
      <Link view="report" subject={props.nara.name} search={toSearch(props.nara)} class="button">
        {catalogue.moderation.report}
      </Link>
    </Show>
  );
};

/**
 * A flag icon beside a text, which opens the report dialog. Renders nothing if a resident is the
 * author.
 * @param props.item identifies the letter, the event or the postcard
 */
export const FlagLink = (props: {
  readonly nara: AbuseReportSubject;
  readonly item:
    | { readonly letter: string }
    | { readonly event: string }
    | { readonly postcard: string; readonly folded?: "yes" };
}) => {
  const { client, catalogue } = usePage();
  const canReport = useReportable();
  const label = (): string =>
    client.lacks("reports") ? catalogue.friendship.block : catalogue.moderation.blockOrReport;
  return (
    <Show when={canReport(props.nara)}>
      <Link
        view="report"
        subject={props.nara.name}
        search={toSearch(props.nara, props.item)}
        class="flag-link"
        label={label()}
      >
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <title>{label()}</title>
          <path d="M3.500 14V2.500h9l-2 3.250 2 3.250h-9" />
        </svg>
      </Link>
    </Show>
  );
};

const toSearch = ({ key }: NamedKey, item?: Record<string, string>): string =>
  `?${new URLSearchParams({ key, ...item })}`;
