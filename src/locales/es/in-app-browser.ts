import type * as english from "../en/in-app-browser.ts";

export const inAppBrowser: typeof english.inAppBrowser = {
  title: "Ábrelo en tu navegador",
  reason:
    "Estás a punto de tener un nara, una criaturita que vive en tu navegador. Si nace dentro de esta app, te costará volver a encontrarlo.",
  open: "Abrir en el navegador",
  otherWays: "Si no funciona, usa el menú ⋯ de esta app o copia el enlace en tu navegador.",
  link: "Enlace a esta página",
  copy: "Copiar",
  copied: "Copiado",
  continueHere: "Continuar aquí de todos modos",
};
