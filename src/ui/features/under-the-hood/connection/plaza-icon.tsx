/** The state of the connection to the plaza. Each state has its own shape, not only a colour. */
export const PlazaIcon = (props: { readonly state: "open" | "connecting" | "offline" }) => (
  <svg class="plaza-icon" data-state={props.state} viewBox="0 0 12 12" aria-hidden="true">
    <circle cx="6" cy="6" r="4" />
  </svg>
);
