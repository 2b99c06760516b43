/** Where a person enters the code of the other device, or scans it. */
import { createSignal, Show } from "solid-js";
import { readMovingCode } from "../../../../worker/moving/moving-code.ts";
import { useTexts } from "../../../app/page-context.ts";
import { Answer, type CommandAnswer } from "../../../components/answer.tsx";
import { CodeScanner } from "./code-scanner.tsx";

interface CodeFormProps {
  readonly button: string;
  readonly answer: CommandAnswer;
  readonly onCode: (code: string) => void;
}

export const CodeForm = (props: CodeFormProps) => {
  const texts = useTexts("moving");
  const [typed, setTyped] = createSignal("");
  const [isScanning, setScanning] = createSignal(false);

  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const code = readMovingCode(typed());
    if (code !== undefined) props.onCode(code);
    else props.answer.show(texts.code.invalid);
  };
  const useScanned = (code: string): void => {
    setScanning(false);
    setTyped(code);
    props.onCode(code);
  };

  return (
    <form onSubmit={submit} novalidate>
      <label for="moving-code">{texts.code.label}</label>
      <div class="field-row">
        <input
          id="moving-code"
          value={typed()}
          maxlength="200"
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        />
        <button type="submit" disabled={props.answer.busy()}>
          {props.button}
        </button>
        {/* Browsers offer no camera on pages without HTTPS. */}
        <Show when={navigator.mediaDevices !== undefined}>
          <button
            type="button"
            aria-pressed={isScanning()}
            onClick={() => setScanning(!isScanning())}
          >
            {texts.code.scan}
          </button>
        </Show>
      </div>
      <Show when={isScanning()}>
        <CodeScanner
          onCode={useScanned}
          onTrouble={(why) => {
            setScanning(false);
            props.answer.show(why);
          }}
        />
      </Show>
      <Answer answer={props.answer} />
    </form>
  );
};
