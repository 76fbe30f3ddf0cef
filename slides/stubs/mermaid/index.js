/** Slidev catches the error from `render` and shows it in place of the diagram. */
export default {
  initialize() {},
  render() {
    throw new Error("Mermaid isn't installed. To add it, run: npm install --save-dev mermaid@12")
  },
}
