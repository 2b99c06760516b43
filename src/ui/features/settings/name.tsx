/** The nickname, a new name, and the way back to earlier naras. */
import { useViews } from "../../app/navigation.tsx";
import { Nickname } from "./nickname.tsx";
import { ReplacedNaras } from "./replaced-naras.tsx";
import { StartOver } from "./start-over.tsx";

export const Name = () => {
  const { open } = useViews();
  return (
    <>
      <Nickname />
      <hr />
      <ReplacedNaras onDone={() => open("home")} />
      <StartOver />
    </>
  );
};
