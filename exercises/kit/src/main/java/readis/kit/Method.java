package readis.kit;

/// The name of a method in a manifest: `readis.storage.Dict#find`, or `readis.storage.Dict.Entry#Entry` for a
/// constructor of a class inside. All methods of that name are meant.
///
/// @param type the full name of its class, dots before the names of classes inside
record Method(String type, String name) {

    static Method parse(String text) {
        int mark = text.indexOf('#');
        if (mark < 0) {
            throw new KitException("'%s' is not a method: write package.Class#method".formatted(text));
        }
        return new Method(text.substring(0, mark), text.substring(mark + 1));
    }

    /// The full name of the class that the file is called by: all up to the first word with a capital.
    String file() {
        int end = 0;
        while (!Character.isUpperCase(type.charAt(end))) {
            end = type.indexOf('.', end) + 1;
        }
        int inside = type.indexOf('.', end);
        return inside < 0 ? type : type.substring(0, inside);
    }

    /// Its name inside the file: `Dict.find`, `Dict.Entry.Entry`.
    String path() {
        String outer = file();
        return type.substring(outer.lastIndexOf('.') + 1) + "." + name;
    }
}
