export default { name: 'mine', create: () => ({ update() {}, onDone() {}, pick: (all) => all[0] }) };
