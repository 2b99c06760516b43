import type * as english from "../../en/lab/experiments.ts";
import { formatPoints } from "../../formats.ts";

export const experiments: typeof english.experiments = {
  title: "Experimentos",
  showAll: "Todos",
  freePlay: "Modo libre",
  invitation:
    "Cada criatura es un nara: un pequeño programa que solo sabe lo que le cuentan los demás. Elige uno para dirigirlo, o prueba seis experimentos breves.",
  startFirst: "Empezar el primero",
  naraCount: "Naras",
  newNetwork: "Nueva red",
  next: "Siguiente experimento",
  startOver: "Volver a empezar",
  completed: "completado",
  progress: (step, count) => `Paso ${step} de ${count}`,
  warmingUp: "Esperando a que los naras se conozcan…",
  paused: "En pausa. Reanuda para continuar.",
  abandoned: "La simulación se ha salido del guion. Sigue explorando o vuelve a empezar.",
};

export const stories: typeof english.stories = {
  rumour: {
    title: "Corre un rumor",
    steps: [
      {
        text: "Los naras tienen un canal común, la plaza, pero una broma suele ir directa a su destinatario. Si Lola le hace una a Beto, crea un evento: un pequeño dato firmado.",
        button: "Hacer la broma",
        waiting: "Esperando a que Beto se entere…",
      },
      {
        text: "Lola solo se la envió a Beto. Pero cada nara intercambia a ratos un fanzine, con eventos de los últimos cinco minutos, con unos vecinos al azar.",
        button: "Ver los fanzines",
        waiting: "Esperando a que llegue a todos…",
      },
    ],
    conclusion:
      "Los fanzines bastaron para llevar la broma a los otros seis, sin pasar por la plaza. Uno de ellos, Finn, tiene demasiada calma para recordarla.",
  },
  partition: {
    title: "Divide la red",
    steps: [
      {
        text: "Una partición es un fallo que corta la red en dos. Separa a Lola de Beto y deja que le haga una broma.",
        button: "Dividir y bromear",
        waiting: "Esperando a que llegue al lado de Lola…",
      },
      {
        text: "Lola no pudo llegar a Beto. La broma circuló, pero solo en su lado. ¿Llegará Beto a enterarse?",
        button: "Reparar la red",
        waiting: "Esperando a que Beto se entere…",
      },
      {
        text: "Un fanzine le llevó a Beto la broma, que aún no tenía cinco minutos. ¿Y si la partición dura más?",
        button: "Dividir otra vez",
        waiting: "Esperando a que den a Beto por ausente…",
      },
      {
        text: "El lado de Lola dio a Beto por ausente, aunque nunca se detuvo. Desde allí, una partición no se distingue de una caída.",
        button: "Reparar la red",
        waiting: "Esperando noticias de Beto…",
      },
    ],
    conclusion:
      "El lado de Lola volvió a saber de Beto y cambió de idea. Nadie lo coordinó: cada nara se guía por las pruebas que le llegan.",
  },
  crash: {
    title: "Caer y recordar juntos",
    steps: [
      {
        text: "Estos naras no tienen disco: su barra es todo lo que recuerdan. Dale a Igor dos cosas que perder: una nota privada y el recuerdo de una broma.",
        button: "Darle las dos",
        waiting: "Esperando a que Igor reparta copias…",
      },
      {
        text: "Igor dejó copias cifradas de la nota a tres vecinos, sus confidentes. Ese respaldo es su stash, y nadie más puede leerlo.",
        button: "Tumbar a Igor",
        waiting: "Igor se quedó sin memoria. Los demás siguen llenando la suya…",
      },
      {
        text: "La barra de Igor está vacía. Lo perdió todo menos su alma, el secreto del que salen sus claves.",
        button: "Reiniciar a Igor",
        waiting: "Esperando a que vuelva la nota…",
      },
      {
        text: "Igor anunció su regreso y sus confidentes le devolvieron la nota. ¿Y el resto de su memoria?",
        button: "Seguir mirando",
        waiting: "Esperando a que Igor pregunte…",
      },
    ],
    conclusion:
      "Igor preguntó y rellenó su barra con eventos pasados, incluida la broma. Los recuerdos públicos vuelven de quien los tenga; los datos privados, del stash.",
  },
  opinions: {
    title: "Mismos eventos, otras opiniones",
    steps: [
      {
        text: "Un nara gana fama ante quienes disfrutan de sus bromas, y la pierde ante quienes no. ¿Qué conseguirá Lola con una broma?",
        button: "Hacer la broma",
        waiting: "Esperando a que llegue a todos…",
      },
      {
        text: (min, max) =>
          `Finn la ignoró, y los otros seis puntuaron la misma broma entre ${formatPoints(min)} y ${formatPoints(max)}. Borra la memoria de Beto para ver si lo suyo fue casualidad.`,
        button: "Reiniciar a Beto",
        waiting: "Esperando a que Beto vuelva a oírla…",
      },
    ],
    conclusion: (clout) =>
      `Beto volvió a oír la broma y volvió a darle ${formatPoints(clout)}. No hay una fama global: cada nara la calcula a partir de los eventos, según su personalidad y sus gustos.`,
  },
  memory: {
    title: "Se acaba la memoria",
    steps: [
      {
        text: "La barra de cada nara es su registro, su memoria de eventos. Una ronda de bromas los llenará. ¿Qué olvidarán primero?",
        button: "Que todos bromeen",
        waiting: "Mira el extremo gris de las barras…",
      },
      {
        text: "Como no había noticias de extraños, primero cayeron los pings, que solo miden distancias. Ahora Igor pedirá algo duradero, un checkpoint: su tiempo en línea y sus reinicios, firmados por al menos cinco testigos.",
        button: "Proponer checkpoint",
        waiting: "Esperando los votos…",
      },
      {
        text: "Todos guardaron el checkpoint de Igor. ¿Sobrevivirá si tienen que olvidarlo casi todo?",
        button: "Reducir los registros",
        waiting: "Olvidando…",
      },
      {
        text: (count) =>
          `Con sitio para ${count} eventos, cayó la charla y luego las idas y venidas. Solo quedan los últimos hitos, como los reinicios. ¿Le basta a quien acaba de llegar?`,
        button: "Añadir a Kiki",
        waiting: "Kiki ignora el checkpoint hasta identificar a los firmantes…",
      },
      {
        text: "Los testigos llevan su propia cuenta, pero Kiki sacó del checkpoint el tiempo en línea de Igor. Beto lleva casi el mismo tiempo, pero sin checkpoint.",
        button: "Comparar con Beto",
        waiting: "Comparando…",
      },
    ],
    conclusion: (minutes) =>
      `A Kiki le faltaron unos ${minutes} minutos de Beto, porque se olvidaron los eventos que los probaban. Un checkpoint conserva esa historia en un solo evento.`,
  },
  forgery: {
    title: "Atrapa a un mentiroso",
    steps: [
      {
        text: "Zeno quiere hacer creer que Lola se ha ido. Puede escribir un chau, una despedida, en nombre de Lola, pero solo puede firmarla con su propia clave.",
        button: "Falsificar la despedida",
        waiting: "Esperando a que comprueben la firma…",
      },
      {
        text: "Los siete rechazaron el chau: la firma no correspondía a la clave de Lola. Ahora Zeno miente en su propio nombre: «Lola se ha reiniciado 99 veces».",
        button: "Enviar el informe falso",
        waiting: "Esperando a que todos lo lean…",
      },
    ],
    conclusion:
      "La firma era válida y todos guardaron el informe, pero nadie cambió su cuenta: habían observado a Lola todo el tiempo. Quien se ha perdido un rato depende de los informes, así que un recién llegado sí podría creérselo.",
  },
};
