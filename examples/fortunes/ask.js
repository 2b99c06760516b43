// Asks the first resident that it meets for a fortune, and exits.
import { createNara } from "nara-tab";
import fortunes from "./plugin.js";

const nara = await createNara({ server: "http://127.0.0.1:8080", services: [fortunes] });
nara.on("neighbour", async function ask({ name, isResident }) {
  if (!isResident) return;
  nara.off("neighbour", ask);
  const fortune = await nara.askFortune(name);
  console.log(fortune.ok ? `${name} says: ${fortune.value}` : fortune.error.message);
  await nara.stop();
});
await nara.start();
