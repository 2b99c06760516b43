import type { soulReminderTexts } from "../en/soul-reminder.ts";

export const soulReminder: typeof soulReminderTexts = {
  topic: "soul-reminder",
  warning: "Si tardas en volver, el navegador puede borrar a tu nara.",
  save: "Guardar su clave secreta",
  notNow: "Ahora no",
};
