/** Brings a nara here from another device or a website. If a link opened the page, its code is used immediately. */
import { Dialog } from "../dialog.tsx";
import { useTexts } from "../page-context.ts";
import { movingTexts } from "../texts/en/moving.ts";
import { useViews } from "../views/navigation.tsx";
import { BringHere } from "./bring-here.tsx";
import { takeCodeFromAddress } from "./moving-link.ts";
import "./moving.css";

export const BringHereSheet = (props: { readonly isKeptGuest?: boolean }) => {
  const { closeSheets } = useViews();
  const texts = useTexts(movingTexts);
  return (
    <Dialog id="bring-here" title={props.isKeptGuest ? texts.kept.title : texts.here.title}>
      <BringHere
        code={takeCodeFromAddress()}
        isKeptGuest={props.isKeptGuest}
        onDone={closeSheets}
      />
    </Dialog>
  );
};
