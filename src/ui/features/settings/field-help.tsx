/** A hint for a field, or what is wrong with its value. */
interface FieldHelpProps {
  /** The field refers to it with `aria-describedby`. */
  readonly id: string;
  readonly trouble: string | undefined;
  readonly hint: string;
}

export const FieldHelp = (props: FieldHelpProps) => (
  <p
    id={props.id}
    class="help"
    classList={{ trouble: props.trouble !== undefined }}
    aria-live="polite"
  >
    {props.trouble ?? props.hint}
  </p>
);
