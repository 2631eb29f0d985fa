/** `Linked CLASS...` lets the JVM verify each class that exists, and prints its fields. */
public class Linked {
    public static void main(String[] names) {
        for (String name : names) {
            try {
                for (var field : Class.forName(name, false, Linked.class.getClassLoader()).getDeclaredFields()) System.out.println(field);
            } catch (ClassNotFoundException absent) {
                System.out.println("absent: " + name);
            }
        }
        System.exit(0);
    }
}
