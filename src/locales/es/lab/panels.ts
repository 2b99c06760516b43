import type * as english from "../../en/lab/panels.ts";
import { phrase, plain } from "../../phrase.ts";

export const panels: typeof english.panels = {
  journal: {
    hint: "Elige uno para seguirlo",
    followed: "siguiendo",
    showLatest: "Ver lo último",
    actions: {
      add: () => "Añades un nara",
      stop: ({ nara }) => phrase`${nara} se detiene`,
      crash: ({ nara }) => phrase`${nara} se cae`,
      restart: ({ nara }) => phrase`${nara} se reinicia`,
      partition: () => "La red se divide",
      chaos: () => "Desatas el caos",
      heal: () => "La red vuelve a unirse",
      plaza: ({ isOn }) => `${isOn ? "Se enciende" : "Se apaga"} la plaza`,
      loss: ({ percent }) => `La pérdida de mensajes pasa al ${percent} %`,
      latency: ({ ms }) => `Los mensajes tardan ahora ${(ms / 1000).toFixed(2)} s`,
      resize: ({ nara, maxEvents }) => phrase`Limitas a ${nara} a ${maxEvents} eventos`,
      tease: ({ nara, target }) => phrase`Pides a ${nara} una broma para ${target}`,
      postcard: ({ nara }) => phrase`Pides a ${nara} que envíe una postal`,
      note: ({ nara }) => phrase`Le das una nota a ${nara}`,
      checkpoint: ({ nara }) => phrase`Pides a ${nara} que proponga un checkpoint`,
      forge: ({ nara, target }) => phrase`Haces que ${nara} suplante a ${target}`,
      lie: ({ nara, target }) => phrase`Haces que ${nara} mienta sobre ${target}`,
      nextStep: () => "Continúas el experimento",
    },
    by: { user: "", chaos: "caos" },
    failure: (nara) => phrase`${nara} no pudo hacerlo`,
    unreachable: (nara, peer) => phrase`${nara} no llega a ${peer}`,
  },
  fates: {
    created: (nara) => phrase`${nara} lo crea`,
    stored: (nara, from) => phrase`${nara} se entera${from ? phrase` por ${from}` : plain("")}`,
    ignored: (nara) => phrase`${nara} lo ignora`,
    rejected: (nara, from) =>
      phrase`${nara} ${from ? phrase`rechaza la copia de ${from}` : plain("lo rechaza")}`,
    forgotten: (nara) => phrase`${nara} lo olvida`,
    replaced: (nara) => phrase`${nara} lo sustituye por otro más reciente`,
    causes: {
      evicted: "descartado de la memoria",
      shutdown: "perdido al apagarse",
    },
  },
  spread: {
    title: "¿Quién lo sabe?",
    nothingYet: "Nadie aún. La línea sube con cada nara que recuerda la noticia.",
    unfollow: "Dejar de seguir",
    known: (count, total) => `lo ${count === 1 ? "sabe" : "saben"} ${count} de ${total}`,
    tallies: {
      ignored: "ignorado por",
      rejected: "rechazado por",
      forgotten: "olvidado por",
      replaced: "sustituido por",
    },
    chart: "Gráfico de cuántos naras conocen el evento. La lista de abajo tiene los mismos datos.",
    disruptions: { chaos: "caos", partition: "red dividida", plazaOff: "sin plaza" },
  },
  details: "Detalles",
  memory: {
    title: (nara) => `Memoria de ${nara}`,
    summary: (held, max) =>
      `${held} de ${max} eventos. Un registro lleno olvida esta lista de arriba abajo.`,
    held: "tiene",
    forgotten: "olvidó",
  },
  stash: {
    title: (nara) => `Stash de ${nara}`,
    summary: "Un stash es un respaldo que otros naras guardan sin poder leerlo.",
    copy: "copia cifrada",
    lost: "sin nota",
  },
  chaos: {
    title: "Creencias correctas, en %",
    delay:
      "La línea va con retraso: un nara se da por ausente tras cinco minutos de silencio, y su vuelta tarda en saberse.",
    criterion:
      "Una creencia correcta acierta si un nara está en línea y no inventa reinicios. Puede omitir uno rápido.",
    raging: (time) => `Hay fallos al azar hasta ${time}.`,
    healed: (time) => `Todo quedó reparado en ${time}.`,
    score: (time, right, total) => `En ${time}, eran correctas ${right} de ${total} creencias.`,
  },
  beliefs: {
    question: "Pregunta",
    questions: { online: "Estado", restarts: "Reinicios", uptimeS: "Tiempo", clout: "Fama" },
    titles: {
      online: (nara) => `¿Está ${nara} en línea?`,
      restarts: (nara) => `Reinicios de ${nara}`,
      uptimeS: (nara) => `Tiempo en línea de ${nara}`,
      clout: (nara) => `Fama de ${nara}`,
    },
    states: {
      running: (nara, time) => `En realidad, ${nara} lleva ${time} en marcha.`,
      stopped: (nara, time) => `En realidad, ${nara} se detuvo hace ${time}.`,
      crashed: (nara, time) => `En realidad, ${nara} se cayó hace ${time}.`,
    },
    restarts: (count) => `La cifra real es ${count}.`,
    uptime: (time) => `El total real es ${time} (± 1 min).`,
    clout: "La fama no tiene un valor verdadero: cada nara se forma su propia opinión.",
    score: (right, total) =>
      right === total ? "Todos aciertan." : `Aciertos: ${right} de ${total}.`,
    nobody: "No hay otros naras en marcha.",
    list: "Lo que cree cada nara",
    answers: { ONLINE: "sí", OFFLINE: "no", MISSING: "ausente" },
    unknown: "ni idea",
    wrong: "incorrecto:",
  },
  inspector: {
    back: "Volver",
    states: {
      running: (nara) => `Lo que sabe ${nara}`,
      stopped: (nara) => `Lo que sabía ${nara} antes de detenerse`,
      crashed: (nara) => `Lo que sabía ${nara} antes de caerse`,
    },
    untraceable: "No hay registro de su ruta. Prueba con un evento más reciente.",
    follow: "Seguir este evento",
  },
};
