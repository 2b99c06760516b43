import { useDisplay } from "../context/display-context.ts";

/**
 * A link to the lab. It opens a new tab, so that the user's nara keeps running and the router
 * ignores it. It carries the language, because the lab reads no stored settings.
 */
export const LabLink = (props: { readonly class?: string; readonly label?: string }) => {
  const { language, firstScreen } = useDisplay().catalogue;
  const href = `${import.meta.env.BASE_URL}lab/?lang=${language}`;
  return (
    <a class={props.class ?? "link lab-link"} href={href} target="_blank" rel="noopener">
      {props.label ?? firstScreen.labLink}
    </a>
  );
};
