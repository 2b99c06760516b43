import type * as english from "../../en/lab/experiments.ts";
import { formatPoints } from "../../formats.ts";

export const experiments: typeof english.experiments = {
  title: "Experimentos",
  showAll: "Todos",
  freePlay: "Modo libre",
  invitation:
    "Cada criatura es un nara: un pequeño programa que solo sabe lo que le cuentan los demás. Seis experimentos breves muestran cómo funciona.",
  startFirst: "Empezar el primero",
  naraCount: "Naras",
  newNetwork: "Nueva red",
  next: "Siguiente experimento",
  startOver: "Volver a empezar",
  completed: "completado",
  progress: (step, count) => `Paso ${step} de ${count}`,
  warmingUp: "Esperando a que los naras se conozcan…",
  paused: "En pausa. Reanuda para continuar.",
  evidence: {
    online: (nara) => `no ve a ${nara}`,
    restarts: (count) => (count === 1 ? "1 reinicio" : `${count} reinicios`),
    fullLedger: (count) => `lleno: ${count} eventos`,
  },
  abandoned: "La simulación se ha salido del guion. Sigue explorando o vuelve a empezar.",
};

export const stories: typeof english.stories = {
  rumour: {
    title: "Corre un rumor",
    steps: [
      {
        text: "Los naras tienen un canal común, la plaza, pero una broma suele ir directa a su destinatario. Si Lumi le hace una a Bram, crea un evento: un pequeño dato firmado.",
        button: "Hacer la broma",
        waiting: "Esperando a que Bram se entere…",
      },
      {
        text: "Lumi solo se la envió a Bram. Pero cada nara intercambia a ratos un fanzine, con eventos de los últimos cinco minutos, con unos vecinos al azar.",
        button: "Ver los fanzines",
        waiting: "Esperando a que llegue a todos…",
      },
    ],
    conclusion:
      "Los fanzines bastaron para llevar la broma a los otros seis, sin pasar por la plaza. Uno de ellos, Fen, es demasiado tranquilo para recordarla.",
  },
  partition: {
    title: "Divide la red",
    steps: [
      {
        text: "Una partición es un fallo que corta la red en dos. Separa a Lumi de Bram y deja que le haga una broma.",
        button: "Dividir y bromear",
        waiting: "Esperando a que llegue al lado de Lumi…",
      },
      {
        text: "Lumi no pudo llegar a Bram y probó en la plaza, pero solo se oyó en su lado. ¿Llegará Bram a enterarse?",
        button: "Reparar la red",
        waiting: "Esperando a que Bram se entere…",
      },
      {
        text: "Un fanzine le llevó a Bram la broma, que aún no tenía cinco minutos. ¿Y si la partición dura más?",
        button: "Dividir otra vez",
        waiting: "Esperando a que echen de menos a Bram…",
      },
      {
        text: "El lado de Lumi dio a Bram por desaparecido, aunque nunca se detuvo. Desde allí, una partición no se distingue de una caída.",
        button: "Reparar la red",
        waiting: "Esperando noticias de Bram…",
      },
    ],
    conclusion:
      "El lado de Lumi volvió a saber de Bram y cambió de idea. Nadie lo coordinó: cada nara se guía por las pruebas que le llegan.",
  },
  crash: {
    title: "Caer y recordar juntos",
    steps: [
      {
        text: "Estos naras no tienen disco. Dale a Ivo dos cosas que perder: una nota privada y el recuerdo de una broma.",
        button: "Darle las dos",
        waiting: "Esperando a que Ivo reparta copias…",
      },
      {
        text: "Ivo dejó copias cifradas de la nota a tres vecinos, sus confidentes. Ese respaldo es su stash, y solo él puede leerlo.",
        button: "Tumbar a Ivo",
        waiting: "Esperando a que los demás lo noten…",
      },
      {
        text: "Tras minutos de silencio, dieron a Ivo por desaparecido. Lo perdió todo menos su alma, el secreto del que salen sus claves.",
        button: "Reiniciar a Ivo",
        waiting: "Esperando a que vuelva la nota…",
      },
      {
        text: "Ivo anunció su regreso y un confidente le devolvió la nota. ¿Y la broma de Lumi?",
        button: "Seguir mirando",
        waiting: "Esperando a que Ivo pregunte…",
      },
    ],
    conclusion:
      "Ivo pidió eventos pasados a sus vecinos, y entre ellos estaba la broma. Los recuerdos públicos vuelven de quien los tenga; los datos privados, del stash.",
  },
  opinions: {
    title: "Mismos eventos, otras opiniones",
    steps: [
      {
        text: "Un nara gana fama ante quienes disfrutan de sus bromas, y la pierde ante quienes no. ¿Qué conseguirá Lumi con una broma?",
        button: "Hacer la broma",
        waiting: "Esperando a que llegue a todos…",
      },
      {
        text: (min, max) =>
          `Fen la ignoró, y los otros seis puntuaron la misma broma entre ${formatPoints(min)} y ${formatPoints(max)}. Borra la memoria de Bram para ver si lo suyo fue casualidad.`,
        button: "Reiniciar a Bram",
        waiting: "Esperando a que Bram vuelva a oírla…",
      },
    ],
    conclusion: (clout) =>
      `Bram volvió a oír la broma y volvió a darle ${formatPoints(clout)}. No hay una fama global: cada nara la calcula a partir de los eventos, según su personalidad y sus gustos.`,
  },
  memory: {
    title: "Se acaba la memoria",
    steps: [
      {
        text: "Ivo y Bram arrancaron juntos. Solo Ivo pedirá un checkpoint: un resumen de su tiempo en línea y sus reinicios, firmado por al menos cinco testigos.",
        button: "Proponer checkpoint",
        waiting: "Esperando los votos…",
      },
      {
        text: "Cada nara guardó el checkpoint en su registro, su memoria de eventos. Un registro lleno olvida primero lo menos importante.",
        button: "Reducir los registros",
        waiting: "Olvidando…",
      },
      {
        text: (count) =>
          `Cada registro conservó solo ${count} eventos, incluido el checkpoint. Los testigos llevan su propia cuenta, pero un recién llegado depende de lo que queda.`,
        button: "Añadir a Kiki",
        waiting: "Kiki ignora el checkpoint hasta identificar a los firmantes…",
      },
      {
        text: "Kiki verificó el checkpoint y acertó el tiempo en línea de Ivo. Bram lleva el mismo tiempo, pero sin checkpoint.",
        button: "Comparar con Bram",
        waiting: "Comparando…",
      },
    ],
    conclusion: (minutes) =>
      `A Kiki le faltaron unos ${minutes} minutos de Bram, porque se olvidaron los eventos que los probaban. Un checkpoint conserva esa historia en un solo evento.`,
  },
  forgery: {
    title: "Atrapa a un mentiroso",
    steps: [
      {
        text: "Zuzu quiere hacer creer que Lumi se ha ido. Puede escribir una despedida en nombre de Lumi, pero solo puede firmarla con su propia clave.",
        button: "Falsificar la despedida",
        waiting: "Esperando a que comprueben la firma…",
      },
      {
        text: "Los siete la rechazaron: la firma no correspondía a la clave de Lumi. Ahora Zuzu miente en su propio nombre: «Lumi se ha reiniciado 99 veces».",
        button: "Enviar el informe falso",
        waiting: "Esperando a que todos lo lean…",
      },
    ],
    conclusion:
      "La firma era válida y todos guardaron el informe, pero nadie cambió su cuenta: habían observado a Lumi todo el tiempo. Quien se ha perdido un rato depende de los informes, así que un recién llegado sí podría creérselo.",
  },
};
