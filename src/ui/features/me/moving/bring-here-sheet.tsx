/** Brings a nara here from another device or a website. If a link opened the page, its code is used immediately. */

import { useViews } from "../../../app/navigation.tsx";
import { useTexts } from "../../../app/page-context.ts";
import { Dialog } from "../../../components/dialog.tsx";
import { BringHere } from "./bring-here.tsx";
import { takeCodeFromAddress } from "./moving-link.ts";
import "./moving.css";

export const BringHereSheet = (props: { readonly isKeptGuest?: boolean }) => {
  const { closeSheets } = useViews();
  const texts = useTexts("moving");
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
