// A bot that answers letters. Its identity, friends and letters survive a restart in `dataDir`.
import { createNara } from "nara-tab";

const server = "http://127.0.0.1:8080";
const nara = await createNara({ server, dataDir: ".nara/pen-pal", nickname: "Pen Pal" });
nara.on("friend", ({ key }) => nara.writeLetter(key, "Hello! Write to me, and I will reply."));
nara.on("letter", ({ from, reply }) => reply(`Thank you, ${from.nickname || from.name}!`));
await nara.start();

const invitation = await nara.invite();
console.log(invitation.ok ? `Become my friend: ${invitation.value.url}` : invitation.error.message);
